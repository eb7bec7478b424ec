/**
 * The schema of cluster.conf: every element and attribute with its type, default and meaning, and every resource type
 * with its parameters.
 *
 * <p>{@link org.quorate.config.schema.Schema} is the one table of them. The validator reads it, the reference page and
 * the RELAX NG grammar are printed from it, so that the three cannot differ. The daemons take ranges and
 * defaults from it through {@link org.quorate.config.schema.SchemaSection}.
 *
 * <p><b>Must not know:</b> the daemons' typed configuration, or the validator's rules.
 *
 * <p>Source: cluster.conf(5); the meta-data of the resource agents of RHCS 3.0.12 to 3.2.
 */
package org.quorate.config.schema;
