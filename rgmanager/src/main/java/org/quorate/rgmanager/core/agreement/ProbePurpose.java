package org.quorate.rgmanager.core.agreement;

/** The occasion of a probe. */
public enum ProbePurpose {
    /** An order that hands a service to the cluster. */
    ORDER,
    /** The end of a pause. It also looks at what a paused owner or instance runs. */
    RESUME,
    /** The preview of that. It leaves paused instances alone, because their agents act in a check. */
    RESUME_PREVIEW,
    /** An update that adds resources. */
    UPDATE,
    /** A look for which nobody is there to settle a doubt, so a probe that hangs blocks nothing. */
    SURVEY,
    /** The regular look at the resources whose agents have the action {@code probe}. */
    ROUTINE,
    /** A status check of resources that cannot be active here, which shows whether their agents ever say so. */
    CALIBRATION,
    /** A calibration so late that somebody may have started the resources by hand. */
    LATE_CALIBRATION,
    /** The owner's look at the identities of its disks, volume groups and VM. It is never sent. */
    IDENTITY;

    /** Whether the cluster is about to take charge. */
    public boolean takesCharge() {
        return this == ORDER || this == RESUME || this == UPDATE;
    }

    public boolean calibrates() {
        return this == CALIBRATION || this == LATE_CALIBRATION;
    }
}
