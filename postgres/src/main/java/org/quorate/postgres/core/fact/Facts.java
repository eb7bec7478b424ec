package org.quorate.postgres.core.fact;

import java.util.Optional;

/**
 * One observation of an instance.
 *
 * @param view   empty if rgmanager does not answer
 * @param source present only after the primary was asked during the current call
 */
public record Facts(Optional<ClusterView> view, Data data, Server server, Job job, Optional<Source> source) {}
