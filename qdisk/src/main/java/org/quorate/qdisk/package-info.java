/**
 * The programs qdiskd and mkqdisk. They connect the core to the disk, the heuristics and cmand, and decide nothing
 * about votes themselves.
 */
package org.quorate.qdisk;
