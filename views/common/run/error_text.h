#pragma once

#include "engine/core/error.h"

#include <QString>

#include <string>

namespace lightcone::common::run {

/// Returns the error in the window's language, with its file, line and column. `protocol` adds that
/// protocol's translations. Any thread may call this function and errorMessage().
QString errorText(const Error& error, const std::string& protocol = {});

/// Returns the error in the window's language, without its location.
QString errorMessage(const Error& error, const std::string& protocol = {});

} // namespace lightcone::common::run
