namespace Microkernel.Model;

/// <summary>Names a guest's disks, and then the volume for UEFI's variables and the TPM if it has one.</summary>
public static class GuestVolumes
{
    public static string[] Of(V1.Object guest) => Of(guest.Resource.Parameters);

    public static string[] Of(IReadOnlyDictionary<string, string> parameters) =>
        $"{parameters.GetValueOrDefault("volumes")},{parameters.GetValueOrDefault("state-volume")}"
            .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
}
