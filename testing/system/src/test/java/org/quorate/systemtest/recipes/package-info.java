/** Runs the recipes and the recovery guide as they are written. The commands stand only in the pages. */
package org.quorate.systemtest.recipes;
