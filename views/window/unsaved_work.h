#pragma once

#include "views/common/run/run_view.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace lightcone::window {

/// Knows which of a run's acts, branches and notes are in no file.
class UnsavedWork
{
public:
    /// Starts with a run that was just opened.
    void resetForRun(const common::run::RunView&);

    /// Whether one scenario holds all that was done in this run. Otherwise each branch needs a
    /// recording.
    [[nodiscard]] static bool fitsInAScenario(const common::run::RunView&);

    /// Whether leaving loses something. Experiments in a lesson count only after keep().
    [[nodiscard]] bool hasUnsavedWork(const common::run::RunView&, bool isLesson) const;

    /// Whether the run has notes, acts or several branches, saved or not. It reads no trace.
    [[nodiscard]] static bool mayHaveWork(const common::run::RunView&);

    /// session::workIn() of the run when it was opened or saved.
    [[nodiscard]] const std::string& savedWork() const { return m_work; }

    /// The branches that need a recording, the current one first.
    [[nodiscard]] std::vector<session::Branch> unsavedBranches(const common::run::RunView&) const;

    void markWorthKeeping() { m_keeps = true; }
    /// The run came from a copy, so none of its work is in a file.
    void markRecovered();
    void markScenarioSaved(const std::string& text);
    void markRecordingSaved(const common::run::RunView&, const session::Branch&,
                            std::vector<trace::Annotation> notes);

    static std::vector<trace::Annotation> notesOf(const session::Branch&);

private:
    struct SavedRecording
    {
        std::uint64_t events = 0;
        std::vector<trace::Annotation> notes{};
    };

    std::string m_work;
    std::map<session::BranchId, SavedRecording> m_recorded;
    bool m_keeps = false;
};

} // namespace lightcone::window
