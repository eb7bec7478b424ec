<domain type="kvm"><name>still</name></domain>
