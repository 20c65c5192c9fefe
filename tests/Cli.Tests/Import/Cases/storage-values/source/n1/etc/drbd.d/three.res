# DRBD 9: two copies, a node that only votes, a link of their own between the copies.
resource three {
	options {
		auto-promote yes;
		quorum majority;
		on-no-quorum suspend-io;
	}
	net { verify-alg crc32c; }
	on n1 {
		node-id 0;
		address 10.0.0.1:7790;
		volume 0 { device /dev/drbd_three minor 3; disk /dev/vg0/three; meta-disk /dev/sdc1 [0]; }
	}
	on n2 {
		node-id 1;
		address 10.0.0.2:7790;
		volume 0 { device minor 3; disk /dev/vg0/three; meta-disk /dev/sdc1 [0]; }
	}
	on n3 {
		node-id 2;
		address 10.0.0.3:7790;
		volume 0 { device minor 3; disk none; }
	}
	connection {
		host n1 address 10.1.0.1:7790;
		host n2 address 10.1.0.2:7790;
	}
	connection { host n1; host n3; }
	connection { host n2; host n3; }
}
