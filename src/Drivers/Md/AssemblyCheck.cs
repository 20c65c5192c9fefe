using Microkernel.Driver;
using Microkernel.Drivers.Md.Disks;
using Microkernel.Drivers.Md.Kernel;
using Microkernel.Md.V1;

namespace Microkernel.Drivers.Md;

/// <summary>Checks whether this host could assemble an array that runs elsewhere. It reads no disk.</summary>
internal sealed class AssemblyCheck(IDriverSession session) : IHostCheck
{
    private const string Code = "MK-ARRAY-HOST";

    /// <summary>Judges an array by the nodes whose disks fail on this host. Pure.</summary>
    public static ResourceObstacle? Judge(ArrayRecord record, IReadOnlyCollection<string> failing)
    {
        var lost = record.CurrentNodes().Intersect(failing).ToList();
        return lost.Count > 0 && record.CurrentNodes().Except(lost).Count() < record.Needed()
            ? new(Code, $"it reaches too few current legs: no disk of {string.Join(" or ", lost)} answers there")
            : null;
    }

    public async ValueTask<HostFindings> CheckAsync(CheckedResource resource, CancellationToken cancellationToken)
    {
        var spec = ArraySpec.Read(resource.Parameters);
        var kernel = new KernelArray(spec.Name);
        if (kernel.IsForeign)
        {
            return new(new ResourceObstacle(Code, $"its {spec.Device} was assembled outside of the cluster"));
        }

        // A disk that is merely absent may be about to log in, which a start waits for.
        var failing = spec.Legs.Where(leg => DiskFinder.IsFailing(leg.Value)).Select(leg => leg.Key).ToList();
        if (failing.Count == 0 || kernel.IsOurs)
        {
            return new();
        }

        var record = await new RecordStore(session, resource.Name).ReadAsync(cancellationToken);
        return new(record is null ? null : Judge(record, failing));
    }
}
