using System;
using System.Collections.Generic;
using System.IO;
using System.Linq;
using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;

namespace Muster.Driver
{
    /// <summary>Compares the public methods of the SDK with the methods that this program refers to.</summary>
    internal static class Uncalled
    {
        /// <summary>Lists the unused methods of the client, and of the objects that only the SDK creates.</summary>
        internal static IEnumerable<string> Methods()
        {
            Module sdk = typeof(MusterClient).Module;
            Module driver = typeof(Uncalled).Module;
            using var file = new PEReader(File.OpenRead(driver.FullyQualifiedName));
            // A reference from generic code needs some arguments for its type parameters.
            Type[] any = Enumerable.Repeat(typeof(object), 4).ToArray();
            HashSet<int> called = file.GetMetadataReader().MemberReferences
                .Select(it => driver.ResolveMember(MetadataTokens.GetToken(it), any, any)!)
                .Where(it => it.Module == sdk).Select(it => it.MetadataToken).ToHashSet();
            return sdk.Assembly.GetExportedTypes()
                .Where(it => it.IsClass && it.Namespace == "Muster")
                .Where(it => it == typeof(MusterClient) || it.GetConstructors().Length == 0)
                .SelectMany(it =>
                    it.GetMethods(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly))
                .Where(it => !it.IsSpecialName && it.GetBaseDefinition() == it && !called.Contains(it.MetadataToken))
                .Select(it => $"{it.DeclaringType!.Name}.{it.Name}");
        }
    }
}
