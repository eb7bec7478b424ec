/** Runs the pages of docs/recipes, and docs/recovery.md, as they are written. The commands stand only in the pages. */
package org.quorate.systemtest.recipes;
