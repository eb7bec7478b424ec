/**
 * The interfaces through which a prediction reaches the decisions of cmand and rgmanager. Those modules provide them as
 * services, so that this one depends on neither.
 */
package org.quorate.prediction.model;
