resource db {
	device /dev/drbd1;
	disk /dev/vg0/db;
	meta-disk internal;
	syncer { rate 20M; verify-alg sha1; }
	startup { become-primary-on alpha; wfc-timeout 30; }
	on alpha { address 10.0.0.1:7791; }
	on beta { address 10.0.0.2:7791; }
}
