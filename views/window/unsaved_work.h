#pragma once

#include "views/run/run_view.h"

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
    void begin(const run::RunView&);

    /// Whether one scenario holds all that was done in this run. Otherwise each branch needs a
    /// recording.
    [[nodiscard]] static bool fitsInAScenario(const run::RunView&);

    /// Whether leaving loses something. Experiments in a lesson count only after keep().
    [[nodiscard]] bool any(const run::RunView&, bool isLesson) const;

    /// The branches that need a recording, the current one first.
    [[nodiscard]] std::vector<session::Branch> branches(const run::RunView&) const;

    void keep() { m_keeps = true; }
    void savedScenario(const std::string& text);
    void savedRecording(const run::RunView&, const session::Branch&,
                        std::vector<trace::Annotation> notes);

    static std::vector<trace::Annotation> notesOf(const session::Branch&);

private:
    struct Recorded
    {
        std::uint64_t events = 0;
        std::vector<trace::Annotation> notes{};
    };

    std::string m_work; ///< session::workIn() when the run was opened or saved
    std::map<session::BranchId, Recorded> m_recorded;
    bool m_keeps = false;
};

} // namespace lightcone::window
