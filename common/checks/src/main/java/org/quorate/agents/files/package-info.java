/**
 * The files that must be the same on all nodes of a service: which they are, what this node has, and how one is
 * replaced. It knows no other node.
 */
package org.quorate.agents.files;
