/**
 * The decisions of qdiskd: who is alive on the disk, who is master, which partition gets the votes. Knows status
 * blocks as values; knows no bytes, threads or clocks.
 */
package org.quorate.qdisk.core;
