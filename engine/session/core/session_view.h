#pragma once

#include "engine/session/session.h"
#include "engine/session/sources/source.h"

#include <memory>
#include <vector>

namespace lightcone::session {

/// An immutable view of a session at one moment. Any thread can read it while the run continues.
struct SessionView
{
    Snapshot snapshot{};
    std::vector<SourceViewPtr> views{}; ///< one view for each branch of the snapshot
    bool canUndo = false;
    bool canRedo = false;

    /// Returns nullptr if there is no such branch.
    [[nodiscard]] SourceViewPtr viewOf(BranchId) const;
    [[nodiscard]] SourceViewPtr current() const { return viewOf(snapshot.current); }

    /// See Session::toSessionText().
    [[nodiscard]] Result<std::string> toSessionText(EventId shown) const;
};

using SessionViewPtr = std::shared_ptr<const SessionView>;

} // namespace lightcone::session
