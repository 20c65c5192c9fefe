namespace Microkernel.Driver;

/// <summary>What a driver knows of a resource's present run on its host.</summary>
public readonly record struct RunHistory(Sighting Sighting, StopProgress Stop);

/// <summary>What was seen of a run.</summary>
public enum Sighting
{
    /// <summary>Nothing shows that it has run.</summary>
    None,

    /// <summary>Its start has succeeded, and no monitor has looked since.</summary>
    Started,

    /// <summary>Its agent reported it running while the host showed nothing of it.</summary>
    Traceless,

    /// <summary>The host showed a process, an address or a mount of it.</summary>
    Traced,
}

/// <summary>What has become of the stops of a run.</summary>
public enum StopProgress
{
    /// <summary>None has begun.</summary>
    None,

    /// <summary>One has begun, and no driver has seen its end.</summary>
    Unfinished,

    /// <summary>One has failed.</summary>
    Failed,
}
