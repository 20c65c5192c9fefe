# The web server's disks.
resource web {
	volume 0 {
		device /dev/drbd10 minor 10;
		disk /dev/vg0/web;
		meta-disk internal;
	}
	volume 1 {
		device minor 11;
		disk /dev/vg0/logs;
		meta-disk internal;
	}
	on alpha {
		address 10.0.0.1:7790;
		node-id 0;
	}
	on beta {
		address ipv4 10.0.0.2:7790;
		node-id 1;
		volume 1 {
			disk /dev/vg1/logs;
		}
	}
}
