# A package manager may go on to this package after quorate has refused its own removal.
before_remove() {
    if running rgmanager; then
        echo "quorate-agents: rgmanager needs the agents to stop its services; stop it, then remove again" >&2
        exit 1
    fi
}
