using Microkernel.Drivers.Iscsi.Targets.Tgt;

namespace Microkernel.Drivers.Iscsi.Tests.Targets;

public sealed class TgtListingTests
{
    // What tgtadm 1.0.85 writes.
    private const string Listing = """
        Target 1: iqn.2026-01.org.example:disk
            System information:
                Driver: iscsi
                State: ready
            I_T nexus information:
            LUN information:
                LUN: 0
                    Type: controller
                    Backing store type: null
                    Backing store path: None
                    Backing store flags: 
                LUN: 1
                    Type: disk
                    Backing store type: rdwr
                    Backing store path: /dev/sdb
                    Backing store flags: sync
            Account information:
                guest
            ACL information:
                10.0.0.0/24
                ALL
        Target 3: iqn.2026-01.org.example:empty
            LUN information:
            Account information:
            ACL information:

        """;

    [Fact]
    public void Listing_OfTgtadm_IsRead()
    {
        var targets = TgtListing.Parse(Listing);

        Assert.Equal([(1, "iqn.2026-01.org.example:disk"), (3, "iqn.2026-01.org.example:empty")],
            targets.Select(target => (target.Id, target.Name)));
        Assert.Equal(KeyValuePair.Create(1, "/dev/sdb"), Assert.Single(targets[0].Disks));
        Assert.Equal([1], targets[0].WrittenThrough);
        Assert.Equal(["10.0.0.0/24", "ALL"], targets[0].Admitted);
        Assert.Empty(targets[1].Admitted);
    }

    [Fact]
    public void Listing_CutShort_IsNotTakenForWhole() =>
        Assert.Throws<FormatException>(() => TgtListing.Parse(Listing[..^60]));

    [Fact]
    public void Listing_WithoutTargets_IsEmpty() => Assert.Empty(TgtListing.Parse(""));
}
