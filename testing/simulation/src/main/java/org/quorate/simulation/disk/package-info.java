/** The shared storage of a simulated cluster and its failures. Knows the bytes of status blocks; knows no daemon. */
package org.quorate.simulation.disk;
