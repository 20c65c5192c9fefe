namespace Microkernel.Model;

/// <summary>
/// Which Files a resource needs: those that it lists, and those whose path is the value of one of its parameters.
/// </summary>
public static class FileNeeds
{
    /// <summary>Returns the Files by the name of each resource that needs them.</summary>
    public static ILookup<string, V1.Object> Of(IEnumerable<V1.Object> resources, IEnumerable<V1.Object> files)
    {
        var byName = files.ToLookup(file => file.Name());
        var byPath = files.ToLookup(file => file.File.Path);
        return (
            from resource in byName.Count == 0 ? [] : resources
            from file in resource.Resource.Files.SelectMany(name => byName[name])
                .Concat(resource.Resource.Parameters.Values.SelectMany(value => byPath[value]))
                .DistinctBy(file => file.Name())
            select (Resource: resource.Name(), File: file)).ToLookup(need => need.Resource, need => need.File);
    }
}
