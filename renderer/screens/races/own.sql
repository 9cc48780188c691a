-- Create your tables and their rows here.


-- session first


-- session second

