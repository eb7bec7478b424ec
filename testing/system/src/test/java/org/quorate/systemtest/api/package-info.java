/**
 * The promise to programs: the client library and the description of the HTTP API are compared with the last release.
 * It is read from git's history, so these tests need neither the installation tree nor a published jar.
 */
package org.quorate.systemtest.api;
