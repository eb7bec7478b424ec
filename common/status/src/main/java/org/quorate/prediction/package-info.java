/**
 * Predictions of failures: the question, the answer, and the process that gets from one to the other. Commands and the
 * console use this package. It holds no rule of quorum or placement.
 */
package org.quorate.prediction;
