/**
 * Runs the health checks of resources: asks their addresses and programs, and looks whether their processes are busy.
 * What an answer means for a service is the core's to decide.
 */
package org.quorate.rgmanager.health;
