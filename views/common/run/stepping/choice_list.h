#pragma once

#include "engine/render/drawing/vocabulary.h"
#include "engine/render/timeline/steps.h"
#include "engine/session/stepping/choices.h"

#include <QCoreApplication>
#include <QString>

#include <optional>
#include <string>
#include <vector>

namespace lightcone::common::run {

/// A row of manual stepping: one choice, or a group of messages that one click delivers.
struct ChoiceEntry
{
    session::Choice choice{}; ///< for a group: its first message
    std::vector<std::string> lines{}; ///< the acts that choosing the entry executes
    QString label{}; ///< "asks for votes, term 2"
    QString route{}; ///< "n3 → n2"
    QString remark{}; ///< why the event would not simply happen: "held"
    render::ColorRole color = render::ColorRole::Calm;
    bool isGroup = false;
    std::optional<std::size_t> group{}; ///< the index of the group that contains this entry

    [[nodiscard]] bool isPossible() const
    {
        return choice.blocker != session::Choice::Blocker::Paused;
    }
    [[nodiscard]] bool isSingleMessage() const { return choice.message && !isGroup; }
};

/// Orders and labels the choices of a moment.
class ChoiceList
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::common::run::ChoiceList)

public:
    /// Orders the choices so that always taking the first one gives a run without faults: syncs,
    /// messages, heartbeats, timers, requests, and last the messages that cannot arrive. Heartbeats
    /// and lost messages each form a group, whose members follow it.
    static std::vector<ChoiceEntry> entriesOf(std::vector<session::Choice>, const trace::Trace&,
                                              const render::Vocabulary&);

    /// Returns what the timeline draws for the entries. An index refers to `entries`.
    static std::vector<render::PendingMark> marksOf(const std::vector<ChoiceEntry>& entries,
                                                    std::size_t selected);

private:
    static ChoiceEntry entryOf(session::Choice, const trace::Trace&, const render::Vocabulary&);
    static QString labelOf(const session::Choice&, const render::Vocabulary&);
    static QString remarkOf(session::Choice::Blocker, const QString& node);
};

} // namespace lightcone::common::run
