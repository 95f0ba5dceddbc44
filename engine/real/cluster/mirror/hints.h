#pragma once

#include "engine/real/cluster/mirror/input.h"

#include <optional>
#include <string>

namespace lightcone::real::cluster::mirror {

/// What the explorer knows of a node beyond its input log. A flight recording stores it as a remark
/// with a node, because another kind of input would make older recordings unreadable.
struct NodeHint
{
    enum class Kind : std::uint8_t {
        Settings, ///< `text`: those with which its steps are repeated, where they are not the run's
        NewProcess, ///< its next checkpoint is of another process
        EarlierAct, ///< `text`: the line of an act that came before its checkpoint
        OwnAct, ///< `text`: the line of a fault that the explorer has sent to it
        Removed, ///< its peers say that an operator has removed it
    };
    Kind kind = Kind::Settings;
    std::string text{};

    [[nodiscard]] Remarked toRemark() const;
    [[nodiscard]] static std::optional<NodeHint> fromInput(const Input&);
};

} // namespace lightcone::real::cluster::mirror
