#pragma once

#include "views/common/run/run_view.h"

#include <QString>

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace lightcone::window {

/// Tracks which of a run's actions, branches, notes and typed text have not been saved.
class UnsavedWork
{
public:
    /// Resets the tracking for a run that was just opened.
    void resetForRun(const common::run::RunView&);

    /// Whether one scenario holds all that was done in this run. Otherwise each branch needs a
    /// recording.
    [[nodiscard]] static bool fitsInAScenario(const common::run::RunView&);

    /// Whether closing the run would lose work. Actions in a lesson count only after
    /// markWorthKeeping().
    [[nodiscard]] bool hasUnsavedWork(const common::run::RunView&, bool isLesson) const;

    /// Whether the run has notes, actions or several branches, saved or not. Does not read a trace.
    [[nodiscard]] static bool mayHaveWork(const common::run::RunView&);

    /// Returns session::userChangesIn() of the run at the time when it was opened or saved.
    [[nodiscard]] const std::string& savedWork() const { return m_work; }

    /// The branches that need a recording, the current one first.
    [[nodiscard]] std::vector<session::Branch> unsavedBranches(const common::run::RunView&) const;

    /// Whether editor text that has not run is in no file. `typed` may be empty.
    [[nodiscard]] bool isUnsavedText(const QString& typed) const
    {
        return !typed.isEmpty() && typed != m_savedText;
    }
    void markTextSaved(const QString& typed) { m_savedText = typed; }

    void markWorthKeeping() { m_keeps = true; }
    /// Marks all work as unsaved, because the run was recovered from an autosave copy.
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
    QString m_savedText;
    std::map<session::BranchId, SavedRecording> m_recorded;
    bool m_keeps = false;
};

} // namespace lightcone::window
