/**
 * The forms that a neighbour of release 0.6.0 sends and expects. They are sent only while an epoch has such a member,
 * so the next release deletes this package.
 */
package org.quorate.rgmanager.lastrelease;
