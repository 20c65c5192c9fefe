using Google.Protobuf;
using Microkernel.Api.Calls;
using Microkernel.Kernel.State;
using Microkernel.Manifests;
using Microkernel.Model;

namespace Microkernel.Core.Tests.State;

public sealed class RingAddressesTests
{
    [Theory]
    [InlineData("10.0.0.2", "10.0.0.2:7401")]
    [InlineData("10.0.0.12", "10.0.0.2:7401 10.0.0.12:7401")]
    [InlineData("fd00::2", "10.0.0.2:7401 [fd00::2]:7401")]
    public void AddTo_AddressOnARing_IsTriedLastWithTheCoresPort(string onRing, string expected)
    {
        var ring = ManifestReader.Read(
            $"kind: Ring\nmetadata: {{ name: r }}\nspec: {{ addresses: [{{ node: a, address: 10.0.0.1 }}, {{ node: b, address: '{onRing}' }}] }}")
                .Single().Object;
        var snapshot = ClusterSnapshot.Empty.With(ObjectCodec.Key(ring), ring.ToByteString(), 1);

        Assert.Equal(expected.Split(' '), RingAddresses.AddTo("b", ["10.0.0.2:7401"], snapshot));
    }
}
