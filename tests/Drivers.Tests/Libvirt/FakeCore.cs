using Grpc.Core;
using Microkernel.Driver.V1;
using Microkernel.V1;

namespace Microkernel.Drivers.Libvirt.Tests;

/// <summary>What the libvirt driver asks of its core: the facts, and that a guest be disabled.</summary>
internal sealed class FakeCore
{
    private readonly Dictionary<string, V1.Object> _guests = [];

    public GetFactsResponse Facts { get; set; } = new();

    public void Declare(string guest)
    {
        lock (_guests)
        {
            _guests[guest] = new() { Metadata = new() { Name = guest }, Resource = new() { Agent = "libvirt:domain" } };
        }
    }

    public bool IsDisabled(string guest)
    {
        lock (_guests)
        {
            return _guests[guest].Resource.TargetRole == TargetRole.Stopped;
        }
    }

    public Task<TestDriver> ServeAsync() => TestDriver.StartAsync(builder => builder
        .AddService(Capability.Guests, _ => new FactsOf(this)).AddService(Capability.Jobs, _ => new ObjectsOf(this)));

    private sealed class FactsOf(FakeCore core) : FactsService.FactsServiceBase
    {
        public override Task<GetFactsResponse> GetFacts(GetFactsRequest request, ServerCallContext context) =>
            Task.FromResult(core.Facts);
    }

    private sealed class ObjectsOf(FakeCore core) : ObjectService.ObjectServiceBase
    {
        public override Task<ListResponse> List(ListRequest request, ServerCallContext context)
        {
            lock (core._guests)
            {
                return Task.FromResult(new ListResponse { Objects = { core._guests.Values } });
            }
        }

        public override Task<ApplyResponse> Apply(ApplyRequest request, ServerCallContext context)
        {
            lock (core._guests)
            {
                core._guests[request.Objects[0].Metadata.Name] = request.Objects[0];
                return Task.FromResult(new ApplyResponse());
            }
        }
    }
}
