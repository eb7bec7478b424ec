/**
 * The settings that any resource can have beside its agent's parameters, as cluster.conf writes them. It reads no file
 * and knows no daemon.
 */
package org.quorate.config.resource;
