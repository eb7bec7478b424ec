/** {@code quorate check --if-down}: its options and its output. It predicts nothing itself. */
package org.quorate.tools.prediction;
