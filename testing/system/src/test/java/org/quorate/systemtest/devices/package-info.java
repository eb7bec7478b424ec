/**
 * The product with the distribution's real fence agents, on the imitated devices of the package {@code imitation}. The
 * tests judge by the devices' log and the nodes' processes. The logs are in {@code target/devices}.
 */
package org.quorate.systemtest.devices;
