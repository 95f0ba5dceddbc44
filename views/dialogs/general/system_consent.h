#pragma once

#include "engine/scenario/parser/scenario.h"
#include "engine/session/session.h"

#include <QWidget>

#include <functional>
#include <memory>

namespace lightcone::dialogs::general {

/// Opens the session that the user has chosen. Called on another thread.
using SystemOpener = std::function<Result<std::unique_ptr<session::Session>>(const Progress&)>;

/// Asks for consent before a file's scenario starts a real system. For a lesson, the dialog also
/// offers the lesson's recording. Returns an empty function if the user cancels.
SystemOpener askToStartSystem(const scenario::parser::Scenario&, QWidget* parent);

} // namespace lightcone::dialogs::general
