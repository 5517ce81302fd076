const Method methods[] = {
        { "RemoveCheck", "s name", "", NULL, METHOD_TOKEN },
};
