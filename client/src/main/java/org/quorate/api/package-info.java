/**
 * The public messages of the daemons: one sub-package a daemon, with its message records and a small
 * client.
 */
package org.quorate.api;
