"""The reference pages that docs/generate makes from the code: one module for each page."""
