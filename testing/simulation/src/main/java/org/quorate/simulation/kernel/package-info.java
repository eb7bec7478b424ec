/**
 * The kernels of the simulated machines, with their lock managers and GFS2. Like real ones they obey any order, and a
 * stopped one goes on writing. An order that would damage the file system fails an assertion.
 *
 * <p><b>Knows:</b> the world and its links, and the controller's events and effects. <b>Must not know:</b> epochs,
 * victims, or any rule of the controller.
 */
package org.quorate.simulation.kernel;
