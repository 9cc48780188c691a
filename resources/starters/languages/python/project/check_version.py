"""Explain an old Python, for which pip would only report that it finds no packages."""

import sys

if sys.version_info < (3, 15):
    found = sys.version.split()[0]
    sys.exit(f"This project needs Python 3.15 or later, but python3 is {found}.")
