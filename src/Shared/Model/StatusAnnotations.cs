namespace Microkernel.Model;

/// <summary>Annotations that change what the status reports.</summary>
public static class StatusAnnotations
{
    /// <summary>"true" on a Resource that may run nowhere, as the disk of a host that is away.</summary>
    public const string Optional = "status/optional";
}
