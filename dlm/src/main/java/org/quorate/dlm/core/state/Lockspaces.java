package org.quorate.dlm.core.state;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.api.dlm.DlmReply;
import org.quorate.api.dlm.DlmRequest;

/** The lockspaces in use on this node. cmand is told while there are any: if dlmd dies then, the node is fenced. */
public final class Lockspaces {
    private final Outbox outbox;
    /** By name, the clients that have it open, plus its locks, plus its creations; always positive. */
    private final SortedMap<String, Integer> references = new TreeMap<>();
    /** By name, the creations that are not released yet; their count is always positive. */
    private final SortedMap<String, Created> creations = new TreeMap<>();
    /** Requests to open a lockspace; each is answered only once cmand knows that this node holds state. */
    private final List<Opening> openings = new ArrayList<>();
    /** The number of the latest HoldState; only grows. */
    private long holdAsked;
    /** The highest HoldState that cmand confirmed; at most {@link #holdAsked}. */
    private long holdConfirmed;
    /** The value of the latest HoldState; true whenever a lockspace is in use. */
    private boolean held;
    /** Whether the latest HoldState was marked as dormant; only together with {@link #held}. */
    private boolean toldDormant;
    /** Whether this node has no lock and the epoch grants none. */
    private boolean dormant = true;
    /** Whether an opening has been answered since {@link #held} became true, so that a client may ask for locks. */
    private boolean inUse;
    /** Whether a lockspace came or went since {@link #takeChange}. */
    private boolean changed;
    /** Whether this dlmd has finished a recovery; never reset. */
    private boolean recovered;
    /** Whether {@link #openings} wait for the first recovery; never together with {@link #recovered}. */
    private boolean joining;

    private record Created(int count, boolean nodir, int permissions) {
        static final Created NEVER = new Created(0, false, 0);
    }

    private record Opening(long client, long request) {}

    public Lockspaces(Outbox outbox) {
        this.outbox = outbox;
    }

    /** Counts a client or lock that uses a lockspace. */
    public void retain(String name) {
        changed |= references.merge(name, 1, Integer::sum) == 1;
        holdStateIfNeeded();
    }

    /** Undoes one {@link #retain}. */
    public void release(String name) {
        changed |= references.compute(name, (_, count) -> count == 1 ? null : count - 1) == null;
    }

    /** Keeps a lockspace even while nothing uses it. */
    public void create(String name, boolean nodir, int permissions) {
        creations.merge(name, new Created(1, nodir, permissions), (old, _) ->
                new Created(old.count() + 1, old.nodir(), permissions == 0 ? old.permissions() : permissions));
        retain(name);
    }

    /** Undoes one {@link #create}. */
    public void destroy(String name) {
        creations.compute(name, (_, old) ->
                old.count() == 1 ? null : new Created(old.count() - 1, old.nodir(), old.permissions()));
        release(name);
    }

    public int creations(String name) {
        return creations.getOrDefault(name, Created.NEVER).count();
    }

    public boolean isNodir(String name) {
        return creations.getOrDefault(name, Created.NEVER).nodir();
    }

    /** Whether a user may make a request. Others than the owner may only handle their own locks, where permitted. */
    public boolean permits(UserClass user, DlmRequest request) {
        return user == UserClass.OWNER || switch (request) {
            case DlmRequest.OpenLockspace asked -> admits(user, asked.name());
            case DlmRequest.AttachLockspace asked -> admits(user, asked.name());
            case DlmRequest.Lock asked -> admits(user, asked.resource().lockspace());
            case DlmRequest.Convert _, DlmRequest.Unlock _, DlmRequest.CloseLockspace _, DlmRequest.WatchQuorum _,
                    DlmRequest.JoinTransaction _, DlmRequest.CancelDeadlocked _ -> true;
            case DlmRequest.CreateLockspace _, DlmRequest.ReleaseLockspace _, DlmRequest.OrphansQuery _,
                    DlmRequest.Purge _, DlmRequest.PurgeProcess _, DlmRequest.LockspacesQuery _,
                    DlmRequest.LocksQuery _, DlmRequest.MoreLocksQuery _, DlmRequest.CheckDeadlocks _ -> false;
        };
    }

    private boolean admits(UserClass user, String name) {
        return user.mayUse(creations.getOrDefault(name, Created.NEVER).permissions());
    }

    /** Whether a user may take locks in any lockspace. */
    public boolean anyAdmits(UserClass user) {
        return creations.keySet().stream().anyMatch(name -> admits(user, name));
    }

    public boolean exists(String name) {
        return references.containsKey(name);
    }

    /** The names, sorted. */
    public List<String> names() {
        return List.copyOf(references.keySet());
    }

    /** Whether {@link #names} may have changed since the last call. */
    public boolean takeChange() {
        boolean was = changed;
        changed = false;
        return was;
    }

    /** Tells cmand if the first lockspace has come, the last one has gone, or dormancy has begun or ended. */
    public void holdStateIfNeeded() {
        if (references.isEmpty() == held || toldDormant != (held && dormant)) {
            held = !references.isEmpty();
            toldDormant = held && dormant;
            inUse &= held;
            outbox.add(new LockEffect.HoldState(++holdAsked, held, toldDormant));
        }
    }

    /** Notes whether this node has no lock and can get none, and tells cmand of a change. */
    public void followDormancy(boolean now) {
        dormant = now;
        holdStateIfNeeded();
    }

    /** Whether clients could get a lock that cmand does not expect yet. */
    public boolean awaitsCmand() {
        return inUse && !dormant && holdConfirmed < holdAsked;
    }

    /** Whether cmand has confirmed that this node holds state, and may take locks. */
    public boolean isStateHeld() {
        return held && !toldDormant && holdConfirmed == holdAsked;
    }

    /** Answers a request as soon as cmand knows that this node holds state. */
    public void confirm(long client, long request) {
        openings.add(new Opening(client, request));
        stateHeld(holdConfirmed);
    }

    /**
     * Holds openings back until this dlmd has reached its peers once. Otherwise rgmanager would join and draw services
     * to a node that is about to be fenced.
     */
    public void followRecovery(boolean quorate, boolean finished) {
        if (!recovered) {
            recovered = finished;
            joining = quorate && !finished;
            stateHeld(holdConfirmed);
        }
    }

    /** cmand has confirmed a HoldState. */
    public void stateHeld(long number) {
        holdConfirmed = Math.max(holdConfirmed, number);
        while (!joining && !openings.isEmpty() && holdConfirmed == holdAsked) {
            inUse = held;
            var opening = openings.removeFirst();
            outbox.answer(opening.client(), opening.request(), new DlmReply.Done());
        }
    }
}
