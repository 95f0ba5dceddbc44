#pragma once

#include "views/common/run/playback_controller.h"
#include "views/common/run/run_view.h"
#include "views/common/theme/cursor.h"
#include "views/common/theme/theme.h"
#include "views/window/services.h"
#include "views/window/settings.h"

namespace lightcone::window {

/// Objects that outlive a window, which is recreated when the language changes.
struct WindowContext
{
    common::theme::Theme& theme;
    common::theme::Cursor& cursor;
    common::run::RunView& run;
    common::run::PlaybackController& playback;
    Settings& settings;
    const Services& services;
};

} // namespace lightcone::window
