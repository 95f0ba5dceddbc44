#pragma once

#include "views/run/run_view.h"
#include "views/theme/cursor.h"
#include "views/theme/theme.h"
#include "views/window/parts/transport.h"
#include "views/window/services.h"
#include "views/window/settings.h"

namespace lightcone::window {

/// Objects that outlive a window, which is recreated when the language changes.
struct WindowContext
{
    theme::Theme& theme;
    theme::Cursor& cursor;
    run::RunView& run;
    Transport& transport;
    Settings& settings;
    const Services& services;
};

} // namespace lightcone::window
