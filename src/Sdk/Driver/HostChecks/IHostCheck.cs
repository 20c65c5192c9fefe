namespace Microkernel.Driver;

/// <summary>Checks this host for each resource that it was probed for, whether or not that runs here.</summary>
public interface IHostCheck
{
    /// <summary>Time between two checks. A command waits 2 s for an obstacle to be withdrawn.</summary>
    TimeSpan Interval => TimeSpan.FromSeconds(1);

    /// <summary>Returns whether the resources of an agent are checked.</summary>
    bool Concerns(string agent) => true;

    /// <summary>Looks, and changes nothing. After an exception, the last findings stay.</summary>
    ValueTask<HostFindings> CheckAsync(CheckedResource resource, CancellationToken cancellationToken);
}

/// <summary>A resource as its last operation on this node described it.</summary>
/// <param name="Name">Its name, without the number of an instance.</param>
/// <param name="Agent">Full name of its agent.</param>
/// <param name="Parameters">Its parameters, except the secret ones.</param>
/// <param name="IsPlainClone">Whether it is a clone without roles, which is meant to run on several nodes.</param>
public sealed record CheckedResource(string Name, string Agent, AgentParameters Parameters, bool IsPlainClone = false);

/// <summary>What a check has found for one resource.</summary>
/// <param name="Obstacle">Why it cannot take over here; null if nothing is known against that.</param>
/// <param name="BootRemedy">How to keep this host from starting it at boot; null if the host does not.</param>
public sealed record HostFindings(ResourceObstacle? Obstacle = null, string? BootRemedy = null)
{
    /// <summary>A further attribute to set or withdraw, such as that of a <see cref="ResourceProblem"/>.</summary>
    public V1.AttributeChange? Attribute { get; init; }
}
