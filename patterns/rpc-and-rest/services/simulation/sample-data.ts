/** Accounts 1 to 9 exist. The shop has issued six invoices, whose IDs start at 2^53. */
export const sampleAccounts = `
  insert into accounts (id) select generate_series(1, 9);
  insert into invoices (id, payee, cents)
    select 9007199254740992 + n, 1, 900 - 100 * n from generate_series(0, 5) as n`

/** Movies 1 to 40 exist, and the first nine have a review. */
export const sampleMovies = `
  insert into movies (title, year, genre)
    select (array['Quiet', 'Distant', 'Frozen'])[n % 3 + 1] || ' ' ||
      (array['Harbor', 'Orchard', 'Signal', 'Valley'])[n % 4 + 1], 1980 + n, 'Drama'
    from generate_series(1, 40) as n;
  insert into reviews (movie_id, stars) select n, n % 5 + 1 from generate_series(1, 9) as n`
