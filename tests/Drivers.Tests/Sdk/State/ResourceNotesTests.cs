namespace Microkernel.Driver.Tests.State;

public sealed class ResourceNotesTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Notes_AnotherInstanceReads_HasWhatWasWrittenLast()
    {
        var notes = new ResourceNotes(_folder.File("notes"));
        Assert.Empty(notes.Resources);
        Assert.Null(notes.Find("group/vm 1:0"));

        notes.Write("group/vm 1:0", "first");
        notes.Write("group/vm 1:0", "second");
        notes.Write("other", "text");
        notes.Remove("other");
        notes.Remove("never there");

        var next = new ResourceNotes(_folder.File("notes"));
        Assert.Equal(["group/vm 1:0"], next.Resources);
        Assert.Equal("second", next.Find("group/vm 1:0"));
    }
}
