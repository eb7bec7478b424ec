<domain type="kvm"><name>guest</name></domain>
