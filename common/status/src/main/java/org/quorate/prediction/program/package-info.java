/** The program {@code what-if}: it reads the state of this node's daemons, and asks the models. It changes nothing. */
package org.quorate.prediction.program;
