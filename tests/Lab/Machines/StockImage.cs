namespace Microkernel.EndToEnd.Machines;

/// <summary>An unmodified Debian 13 for hosts of pools and guests; see <c>assets/stock/build-image</c>.</summary>
public static class StockImage
{
    private const string Script = "stock/build-image";

    /// <summary>Gets the folder of the image, whether it is built or not.</summary>
    public static string Directory { get; } =
        Path.Combine(MachineImage.Cache, $"stock-{MachineImage.Hash(File.ReadAllText(LabPaths.Asset(Script)))}");

    /// <summary>Gets the disk that each machine's own lies over.</summary>
    public static string Disk => Path.Combine(Directory, "disk.ext4");

    /// <summary>Builds the image unless it is there.</summary>
    public static Task PrepareAsync(CancellationToken cancellationToken) =>
        MachineImage.BuildAsync(Script, [], Directory, cancellationToken);
}
