/** Scripted daemons on real sockets, for the tests of several modules. */
package org.quorate.fakes;
