/**
 * The checks of cluster.conf beyond those that a daemon needs to start: schema, resources, failover domains, advice.
 *
 * <p><b>Knows:</b> {@code config}, {@code config.schema}. <b>Must not know:</b> daemons, the running cluster.
 */
package org.quorate.config.validation;
