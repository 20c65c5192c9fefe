using System.Runtime.InteropServices;
using Microkernel.Driver.V1;

namespace Microkernel.Drivers.Ocf.Files;

/// <summary>
/// Writes and removes the cluster's files, and destroys nothing that somebody else has written. One call a path at a
/// time.
/// </summary>
internal sealed class HostFiles(FileRecords records)
{
    public static bool IsOfDisk(Exception e) => e is IOException or UnauthorizedAccessException;

    /// <summary>The system's own words: those of .NET name a path below /proc.</summary>
    public static string ReasonOf(Exception e) =>
        (e is UnauthorizedAccessException ? e.InnerException ?? e : e) is var cause &&
            cause.HResult > 0 ? Marshal.GetPInvokeErrorMessage(cause.HResult) : cause.Message;

    public PutFileResponse Put(string cluster, PutFileRequest request)
    {
        var response = new PutFileResponse();
        try
        {
            response.SavedIn = records.SavedIn(request.Path);
            var wanted = new FileImage(
                request.Content.Memory, Libc.UserId(request.Owner), Libc.GroupId(request.Group),
                (UnixFileMode)request.Mode);
            using var place = FilePlace.Open(request.Path, create: true)
                ?? throw new IOException("its directory was removed meanwhile");
            Put(cluster, request.Path, place, wanted, response);
        }
        catch (Exception e) when (IsOfDisk(e))
        {
            response.Error = ReasonOf(e);
        }
        return response;
    }

    /// <summary>Stops keeping a file, and removes it if it is the driver's own.</summary>
    public void Release(string cluster, string path)
    {
        if (records.Find(path) is not { } record)
        {
            return;
        }

        if (record.Created && record.Cluster == cluster)
        {
            using var place = FilePlace.Open(path, create: false);
            if (place?.Read() is { } found && record.Fingerprints.Contains(found.Fingerprint))
            {
                place.Delete();
            }
        }
        records.Forget(path);
    }

    private void Put(string cluster, string path, FilePlace place, FileImage wanted, PutFileResponse response)
    {
        var found = place.Read();
        var before = records.Find(path) is { } known && known.Cluster == cluster ? known : null;
        var after = new FileRecord(cluster, path, before?.Created ?? found is null, [wanted.Fingerprint]);
        var fingerprint = found?.Fingerprint ?? FileImage.Missing;
        if (fingerprint != wanted.Fingerprint)
        {
            var isOwn = before?.Fingerprints.Contains(fingerprint) ?? found is null;
            var replaced = "";
            place.Write(wanted, beforeReplacing: () =>
            {
                if (!isOwn)
                {
                    replaced = SaveAndDescribe(path, found, wanted, wasKept: before is not null);
                }

                // After a loss of power either may be there.
                records.Put(after with { Fingerprints = [fingerprint, wanted.Fingerprint] });
            });
            (response.Written, response.Replaced, response.SavedIn) = (true, replaced, records.SavedIn(path));
            response.WasFirst = before is null && replaced.Length > 0;
        }
        else if (before is { Fingerprints: [var only] } && only == fingerprint)
        {
            return;
        }
        try
        {
            records.Put(after);
        }
        catch (IOException)
        {
            // The file is in place, and a full /var must not keep a service from starting. The next call tries again.
        }
    }

    private string SaveAndDescribe(string path, FileImage? found, FileImage wanted, bool wasKept) =>
        found is null ? "was missing, and was written again"
        : found.Content.Span.SequenceEqual(wanted.Content.Span) ? $"had {found.Access}, and has {wanted.Access} now"
        : $"{(wasKept ? "was changed outside of the cluster" : "was there with other content")}, and was replaced; "
            + $"it had {found.Access}, and its content is saved as {records.Save(path, found)}";
}
