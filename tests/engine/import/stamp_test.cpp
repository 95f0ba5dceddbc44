#include "engine/import/input/stamp.h"

#include <gtest/gtest.h>
