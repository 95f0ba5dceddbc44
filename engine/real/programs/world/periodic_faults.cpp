#include "engine/real/programs/world/periodic_faults.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace lightcone::real::programs {

namespace {

Error unknownNode(std::string_view name, std::uint32_t nodes, const ProgramNames& names)
{
    return fail(fmt::format("expected a node from {} to {}, found '{}'", names.nameOf(NodeId(1)),
                            names.nameOf(NodeId(nodes)), name));
}

} // namespace

Result<PeriodicFault> readPartition(std::string_view text, std::uint32_t nodes,
                                    const ProgramNames& names)
{
    PeriodicFault fault;
    if (text == "random") {
        return fault;
    }
    const auto wrong =
        fail(fmt::format("expected random, or groups such as {{n1 n2}} {{n3}}, found '{}'", text));
    std::vector<NodeId> named;
    while (!text.empty()) {
        if (text.front() == ' ') {
            text.remove_prefix(1);
            continue;
        }
        const auto end = text.find('}');
        if (text.front() != '{' || end == std::string_view::npos) {
            return wrong;
        }
        auto inside = text.substr(1, end - 1);
        text.remove_prefix(end + 1);
        std::vector<NodeId> group;
        while (!inside.empty()) {
            const auto length = std::min(inside.find_first_of(" ,"), inside.size());
            if (length > 0) {
                const auto name = inside.substr(0, length);
                const auto node = names.find(name, nodes);
                if (!node) {
                    return unknownNode(name, nodes, names);
                }
                if (std::ranges::find(named, *node) != named.end()) {
                    return fail(fmt::format("{} is in two groups", name));
                }
                named.push_back(*node);
                group.push_back(*node);
            }
            inside.remove_prefix(std::min(length + 1, inside.size()));
        }
        fault.groups.push_back(std::move(group));
    }
    if (fault.groups.empty()) {
        return wrong;
    }
    return fault;
}

Result<PeriodicFault> readNodeFault(PeriodicFault::Kind kind, std::string_view text,
                                    std::uint32_t nodes, const ProgramNames& names)
{
    PeriodicFault fault;
    fault.kind = kind;
    if (text == "random") {
        return fault;
    }
    const auto node = names.find(text, nodes);
    if (!node) {
        return unknownNode(text, nodes, names);
    }
    fault.node = *node;
    return fault;
}

} // namespace lightcone::real::programs
