#pragma once

#include "engine/session/session.h"
#include "engine/session/sources/source.h"

#include <memory>
#include <vector>

namespace lightcone::session {

/// A session at one moment. It never changes, so any thread can read it while the run goes on.
struct SessionView
{
    Snapshot snapshot{};
    std::vector<SourceViewPtr> views{}; ///< one for each branch of the snapshot
    bool canUndo = false;
    bool canRedo = false;

    /// nullptr if there is no such branch.
    [[nodiscard]] SourceViewPtr viewOf(BranchId) const;
    [[nodiscard]] SourceViewPtr current() const { return viewOf(snapshot.current); }

    /// See Session.
    [[nodiscard]] Result<std::string> toSessionText(EventId shown) const;
};

using SessionViewPtr = std::shared_ptr<const SessionView>;

} // namespace lightcone::session
