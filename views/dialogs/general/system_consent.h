#pragma once

#include "engine/scenario/parser/scenario.h"
#include "engine/session/session.h"

#include <QWidget>

#include <functional>
#include <memory>

namespace lightcone::dialogs::general {

/// Called on another thread.
using SystemOpener = std::function<Result<std::unique_ptr<session::Session>>(const Progress&)>;

/// Asks before a file's scenario starts a real system. For a lesson it also offers the recording
/// that comes with it. Empty if the person cancels.
SystemOpener askToStartSystem(const scenario::parser::Scenario&, QWidget* parent);

} // namespace lightcone::dialogs::general
