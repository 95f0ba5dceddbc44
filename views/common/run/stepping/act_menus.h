#pragma once

#include "views/common/run/run_view.h"

#include <QCoreApplication>

#include <string>

class QMenu;

namespace lightcone::common::run {

/// The menu entries for a message and for new requests, which are the same in every view.
class ActMenus
{
    Q_DECLARE_TR_FUNCTIONS(lightcone::common::run::ActMenus)

public:
    /// Adds the commands that deliver, drop, duplicate, delay or hold a message. They act at the
    /// cursor if the message is in flight there. Otherwise they act just before the message arrives
    /// or is lost, which begins a new branch.
    static void addMessageCommands(QMenu&, RunView&, EventId message);

    /// Adds each request that the run's mode accepts, with a choice of its receiver.
    static void addRequestCommands(QMenu&, RunView&);

    /// Sends a request from a free client at the cursor. If `to` is none, the client chooses.
    static void sendRequest(RunView&, const std::string& request, NodeId to = {});

    /// Returns the event at which the commands for a message act.
    static EventId momentOf(const RunView&, EventId message);

private:
    static void addAct(QMenu&, RunView&, const QString& text, const std::string& line, EventId at);
    static void addDelayQuestion(QMenu&, RunView&, EventId message, EventId at);
};

} // namespace lightcone::common::run
